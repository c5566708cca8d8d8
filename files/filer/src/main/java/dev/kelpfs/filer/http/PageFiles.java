package dev.kelpfs.filer.http;

import dev.kelpfs.http.Routes;
import dev.kelpfs.serving.ResourceFile;

/** The stylesheet, script and icon for the HTML pages. */
final class PageFiles {
    static final String STYLE = "/seaweedfsstatic/listing.css";
    static final String SCRIPT = "/seaweedfsstatic/listing.js";
    static final String ICON = "/seaweedfsstatic/icon.svg";

    private static final int MAX_AGE_SECONDS = 300;

    private PageFiles() {}

    static void addTo(Routes.Builder routes) {
        add(routes, STYLE, "listing.css", "text/css; charset=utf-8");
        add(routes, SCRIPT, "listing.js", "text/javascript; charset=utf-8");
        add(routes, ICON, "icon.svg", "image/svg+xml");
        add(routes, "/favicon.ico", "icon.svg", "image/svg+xml");
    }

    private static void add(Routes.Builder routes, String path, String resource, String type) {
        new ResourceFile(path, type, MAX_AGE_SECONDS).addTo(routes, PageFiles.class, resource);
    }
}
