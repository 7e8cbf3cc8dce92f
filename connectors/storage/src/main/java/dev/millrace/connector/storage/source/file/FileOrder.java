package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.store.FileLook;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;

/** The orders in which files are read. */
public final class FileOrder {

    private static final Comparator<FileLook> NAME =
            Comparator.comparing(look -> look.path().name());
    private static final Comparator<FileLook> LENGTH = Comparator.comparingLong(FileLook::bytes);
    private static final Comparator<FileLook> LAST_MODIFIED = Comparator.comparing(FileLook::modified);

    private static final Map<String, Comparator<FileLook>> ATTRIBUTES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        ATTRIBUTES.put("NameAsc", NAME);
        ATTRIBUTES.put("NameDesc", NAME.reversed());
        ATTRIBUTES.put("LengthAsc", LENGTH);
        ATTRIBUTES.put("LengthDesc", LENGTH.reversed());
        ATTRIBUTES.put("LastModifiedAsc", LAST_MODIFIED);
        ATTRIBUTES.put("LastModifiedDesc", LAST_MODIFIED.reversed());
    }

    /** The names that the setting accepts. */
    public static final String NAMES = String.join(", ", ATTRIBUTES.keySet());

    /** The partition and offset that a sink adds to the name of its first file, and the extensions after them. */
    private static final Pattern SINK_SUFFIX = Pattern.compile("(-\\d+-\\d{20})(\\.[^/]*)$");

    private FileOrder() {}

    /**
     * Returns the order by these attributes, and by path where these are equal.
     *
     * @throws ConfigException for an unknown attribute
     */
    public static Comparator<FileLook> of(String setting, List<?> attributes) {
        Comparator<FileLook> byPath = Comparator.comparing(FileOrder::pathWithSuffixLast);
        return attributes.stream()
                .map(name -> {
                    Comparator<FileLook> attribute = ATTRIBUTES.get(String.valueOf(name));
                    if (attribute == null) {
                        throw new ConfigException(setting, name, "take some of " + NAMES);
                    }
                    return attribute;
                })
                .reduce(Comparator::thenComparing)
                .map(order -> order.thenComparing(byPath))
                .orElse(byPath);
    }

    /** Sorts {@code a-0-00000000000000000007.csv} after {@code a.csv}, so that the later rows of a key win. */
    private static String pathWithSuffixLast(FileLook file) {
        return SINK_SUFFIX.matcher(file.path().toString()).replaceFirst("$2$1");
    }
}
