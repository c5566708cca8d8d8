@param String... namesAndValues
@for(int i = 0; i < namesAndValues.length; i += 2)
  <input type="hidden" name="${namesAndValues[i]}" value="${namesAndValues[i + 1]}">
@endfor
