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

/** Finds the names of connectors, databases and file formats in main code. It reads sources, since ArchUnit sees no string constants. */
public final class ConnectorNames {

    /** JDBC as such is the JDK's API for drivers, and the transforms are no connector. */
    private static final Pattern NAME = Pattern.compile(
            "(?i)csv|jsonl(?:ines)?(?!o)|parquet|elasticsearch|datagen|social|postgres|mysql|mariadb|sqlite|duckdb|s3:"
                    + "|jdbc(?::\\w+|\\.|source|sink)|millrace\\W+connector\\\\*\\.(?!transforms)");

    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("(?s)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')|//[^\\n]*|/\\*.*?\\*/");

    private ConnectorNames() {}

    /** Returns an item such as {@code Planner csv} for each name that a class of a module has outside its comments. */
    public static Set<String> in(Path module) throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            sources = files.filter(file -> file.toString().endsWith(".java")).toList();
        }
        Set<String> found = new TreeSet<>();
        for (Path source : sources) {
            String owner = source.getFileName().toString().replace(".java", " ");
            String code = LITERAL_OR_COMMENT.matcher(Files.readString(source)).replaceAll("$1");
            NAME.matcher(code)
                    .results()
                    .forEach(name -> found.add(owner + name.group().toLowerCase(Locale.ROOT)));
        }
        return found;
    }
}
