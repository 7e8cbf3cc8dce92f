package dev.millrace.console.web;

import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Completes the page's HTML. It lists the modules that all pages need, so a browser fetches them at once, not level by level. */
final class IndexPage {

    static final String NAME = "index.html";

    private static final Pattern LINK = Pattern.compile(" (href|src)=\"");
    private static final Pattern STATIC_IMPORT = Pattern.compile(" from '(\\.[\\w./-]+)';");

    private IndexPage() {}

    /**
     * Returns the HTML.
     *
     * @param folder is put before each link
     * @param files reads a file by its path
     */
    static String of(String html, String folder, Function<String, Optional<String>> files) {
        Set<String> modules = new LinkedHashSet<>();
        addWithImports("main.js", files, modules);
        addWithImports("ui/index.js", files, modules);
        var preloads = new StringBuilder();
        modules.forEach(module -> preloads.append("  <link rel=\"modulepreload\" href=\"")
                .append(module)
                .append("\">\n  "));
        return LINK.matcher(html.replace("</head>", preloads + "</head>")).replaceAll("$0" + folder);
    }

    private static void addWithImports(String module, Function<String, Optional<String>> files, Set<String> modules) {
        if (modules.add(module)) {
            STATIC_IMPORT
                    .matcher(files.apply(module).orElse(""))
                    .results()
                    .forEach(found -> addWithImports(
                            URI.create(module).resolve(found.group(1)).getPath(), files, modules));
        }
    }
}
