@import dev.kelpfs.wire.kelp.RestoreRequest
@param RestoreRequest request
<label class="check"><input type="checkbox" name="overwrite" checked="${request.getOverwrite()}"> Replace newer files</label>
<label class="check"><input type="checkbox" name="removeNewer" checked="${request.getRemoveNewer()}"> Remove files created since</label>
