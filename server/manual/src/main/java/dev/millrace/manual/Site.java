package dev.millrace.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the files of the site. They load only each other, and work from a folder and under the console's policy. */
final class Site {

    private static final String OWN = "/dev/millrace/manual/";
    private static final String CONSOLE = "/dev/millrace/console/web/";
    private static final List<String> ASSETS = List.of(
            OWN + "manual.css",
            OWN + "manual.js",
            OWN + "search.js",
            CONSOLE + "logo.svg",
            CONSOLE + "stored-theme.js",
            CONSOLE + "styles/chevron.svg",
            CONSOLE + "styles/tokens.css",
            "/META-INF/resources/webjars/lunr/2.3.9/lunr.min.js");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    private final Map<String, byte[]> files = new TreeMap<>();

    /** By the paths of their Markdown in the project. */
    private final Map<String, Page> pages = new TreeMap<>();

    private Site() {}

    /** Returns the content of each file by its path. */
    static Map<String, byte[]> build(Path home) throws IOException {
        var site = new Site();
        site.read(home);
        site.files.putAll(Javadoc.files(home));
        site.addSections();
        site.addListsOfFolders();
        site.rewriteLinks();
        site.addPages();
        for (String asset : ASSETS) {
            site.files.put("assets" + asset.substring(asset.lastIndexOf('/')), resource(asset));
        }
        return site.files;
    }

    private void read(Path home) throws IOException {
        try (Stream<Path> docs = Files.walk(home.resolve("docs"), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : Stream.concat(docs, Stream.of(home.resolve(Manual.CHANGELOG)))
                    .filter(Files::isRegularFile)
                    .toList()) {
                String path = home.relativize(file).toString();
                if (path.endsWith(".md")) {
                    pages.put(path, new Page(Links.pageName(path), Files.readString(file)));
                } else {
                    files.put(path.substring("docs/".length()), Files.readAllBytes(file));
                }
            }
        }
    }

    /** Gives each folder a page, as GitHub does, since links lead there. */
    private void addListsOfFolders() {
        Map<String, StringBuilder> lists = new TreeMap<>();
        pages.forEach((path, page) -> {
            int slash = page.name().lastIndexOf('/');
            if (slash > 0) {
                lists.computeIfAbsent(
                                page.name().substring(0, slash),
                                folder -> new StringBuilder("# " + Navigation.capitalized(folder) + "\n"))
                        .append("- [%s](/%s)\n".formatted(page.title(), path));
            }
        });
        lists.forEach((folder, list) ->
                pages.putIfAbsent("docs/" + folder + "/README.md", new Page(folder + "/index", list.toString())));
    }

    private void rewriteLinks() {
        Set<String> paths = new HashSet<>(files.keySet());
        pages.values().forEach(page -> paths.add(page.name() + ".html"));
        var links = new Links(paths);
        pages.forEach((path, page) -> links.rewrite(page, path));
    }

    private void addPages() throws IOException {
        String template = new String(resource(OWN + "page.html"), UTF_8);
        var navigation = new Navigation(Objects.requireNonNull(pages.get(Manual.INDEX)));
        for (Page page : pages.values()) {
            Map<String, String> parts = Map.of(
                    "root", Links.root(page.name()),
                    "title", Navigation.escape(page.title()),
                    "contents", navigation.contents(page),
                    "text", page.html(),
                    "neighbors", navigation.neighbors(page),
                    "outline", Navigation.outline(page));
            String html = PLACEHOLDER
                    .matcher(template)
                    .replaceAll(name -> Matcher.quoteReplacement(parts.getOrDefault(name.group(1), name.group())));
            files.put(page.name() + ".html", html.getBytes(UTF_8));
        }
    }

    /** The search's data is a script, since a page from a folder may fetch nothing. */
    private void addSections() throws IOException {
        List<Section> sections = pages.values().stream()
                .flatMap(page -> page.sections().stream())
                .toList();
        String script = "const SECTIONS = " + new ObjectMapper().writeValueAsString(sections) + ";\n";
        files.put("assets/sections.js", script.getBytes(UTF_8));
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(Site.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        }
    }
}
