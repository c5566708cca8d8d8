/** The Container Storage Interface driver. Start at {@link dev.kelpfs.csi.CsiDriver}. Source: docs/csi.md, How it works. */
@NullMarked
package dev.kelpfs.csi;

import org.jspecify.annotations.NullMarked;
