/**
 * JSON output. {@link dev.kelpfs.core.json.JsonObject} builds an object; {@link dev.kelpfs.core.json.JsonText} quotes
 * strings, joins arrays and pretty-prints. JSON is parsed with Jackson.
 */
@NullMarked
package dev.kelpfs.core.json;

import org.jspecify.annotations.NullMarked;
