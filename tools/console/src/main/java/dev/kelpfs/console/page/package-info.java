/**
 * Shared page infrastructure. {@link dev.kelpfs.console.page.PageContext} represents one user request, and
 * {@link dev.kelpfs.console.page.PageLayout} renders the layout.
 *
 * <p>All HTML is in the <a href="https://jte.gg">jte</a> templates in {@code src/main/jte}, which are compiled with the
 * module. A page class collects the data and calls its template through {@code PageLayout.TEMPLATES}, so the types that
 * a template uses are public.
 */
@NullMarked
package dev.kelpfs.console.page;

import org.jspecify.annotations.NullMarked;
