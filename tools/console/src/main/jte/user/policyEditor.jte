@param boolean isNew
@param String document
@if(isNew)
  <label>Policy name <input name="policy" required maxlength="128" pattern="[A-Za-z0-9_+=,.@\-]+" spellcheck="false"></label>
  <p class="muted">Replace <code>BUCKET</code> with the name of a bucket.</p>
@endif
<textarea name="document" rows="14" required spellcheck="false" aria-label="Policy JSON">${document}</textarea>
<p><button class="primary">Save policy</button></p>
