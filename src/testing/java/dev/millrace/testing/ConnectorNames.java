package dev.millrace.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names of connectors, their settings, databases and file formats in main code. It reads sources, since ArchUnit sees no string constants. */
public final class ConnectorNames {

    /** JDBC as such is the JDK's API for drivers, and the transforms are no connector. */
    private static final Pattern NAME = Pattern.compile(
            "(?i)csv|jsonl(?:ines)?(?!o)|parquet|elasticsearch|datagen|social|postgres|mysql|mariadb|sqlite|duckdb|s3:"
                    + "|jdbc(?::\\w+|\\.|source|sink)|millrace\\W+connector\\b(?!-|\\.transforms)");

    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')|//[^\\n]*|/\\*.*?\\*/");

    private static final Pattern SETTING =
            Pattern.compile("static final String \\w+ =\\s*\"([a-z]+(?:\\.[a-z0-9]+)+)\"");

    private static final Pattern QUOTED_NAME = Pattern.compile("[\"'`]([a-z0-9.]+)[\"'`]");

    private ConnectorNames() {}

    /**
     * Returns an item such as {@code Planner csv} for each name that a class or script has outside its comments.
     *
     * @param root the folder of the repository
     */
    public static Set<String> in(Path root, String... modules) throws IOException {
        Set<String> settings = settings(root);
        Set<String> found = new TreeSet<>();
        for (String module : modules) {
            for (Path source : files(root.resolve(module).resolve("src/main"), "(?!.*/vendor/).*\\.(java|js)")) {
                String owner = source.getFileName().toString().replace(".java", "") + " ";
                String code =
                        LITERAL_OR_COMMENT.matcher(Files.readString(source)).replaceAll("$1");
                NAME.matcher(code)
                        .results()
                        .forEach(name -> found.add(owner + name.group().toLowerCase(Locale.ROOT)));
                QUOTED_NAME
                        .matcher(code)
                        .results()
                        .map(name -> name.group(1))
                        .filter(settings::contains)
                        .forEach(name -> found.add(owner + name));
            }
        }
        return found;
    }

    /** Returns the settings that the connectors define, except for those whose name is a single word. */
    private static Set<String> settings(Path root) throws IOException {
        Set<String> settings = new TreeSet<>();
        for (Path plugin : plugins(root)) {
            for (Path source : files(plugin, ".*(Settings|Config)\\.java")) {
                SETTING.matcher(Files.readString(source)).results().forEach(name -> settings.add(name.group(1)));
            }
        }
        return settings;
    }

    /** Leaves out the folders that a parallel build changes. */
    private static List<Path> plugins(Path root) throws IOException {
        try (Stream<Path> modules = Files.list(root.resolve("connectors"))) {
            return modules.map(module -> module.resolve("src/main"))
                    .filter(Files::isDirectory)
                    .toList();
        }
    }

    private static List<Path> files(Path folder, String regex) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().matches(regex)).toList();
        }
    }
}
