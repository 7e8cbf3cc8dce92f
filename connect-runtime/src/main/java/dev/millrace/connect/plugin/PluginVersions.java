package dev.millrace.connect.plugin;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Compares versions of plugins, and checks them against the requirement of a config (KIP-891). */
public final class PluginVersions {
    /** The setting for a requirement, after the prefix of the plugin's settings. */
    public static final String SETTING = "plugin.version";

    /** Maven's notation, such as {@code [1.2,2.0)}; a single limit means that version. */
    private static final Pattern RANGE = Pattern.compile("([\\[(])([^,\\[\\]()]*)(?:(,)([^,\\[\\]()]*))?([\\])])");

    private static final Pattern RANGES = Pattern.compile(RANGE + "(?:," + RANGE + ")*");

    /** Compares part by part, numbers as numbers. A missing version is lowest. */
    static final Comparator<@Nullable String> ORDER = Comparator.nullsFirst((a, b) -> {
        String[] left = a.split("[.-]", -1);
        String[] right = b.split("[.-]", -1);
        for (int i = 0; i < Math.min(left.length, right.length); i++) {
            boolean numbers = left[i].matches("\\d{1,9}") && right[i].matches("\\d{1,9}");
            int order = numbers
                    ? Integer.compare(Integer.parseInt(left[i]), Integer.parseInt(right[i]))
                    : left[i].compareTo(right[i]);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.length, right.length);
    });

    private PluginVersions() {}

    /**
     * Returns whether a version satisfies a requirement.
     *
     * @param requirement a version, ranges of versions, or {@code latest}
     * @throws ConfigException when the requirement is none of these
     */
    public static boolean matches(String version, String requirement) {
        String wanted = requirement.trim();
        if (wanted.equals("latest") || wanted.equals(version)) {
            return true;
        }
        if (!wanted.matches("[\\[(].*")) {
            return false;
        }
        if (!RANGES.matcher(wanted).matches()) {
            throw new ConfigException("'" + wanted + "' is no range of versions: write one as [1.2,2.0)");
        }
        Matcher range = RANGE.matcher(wanted);
        while (range.find()) {
            if (isIn(range, version)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isIn(Matcher range, String version) {
        String low = range.group(2).trim();
        if (range.group(3) == null) {
            return low.equals(version);
        }
        String high = range.group(4).trim();
        boolean aboveLow =
                low.isEmpty() || ORDER.compare(version, low) >= (range.group(1).equals("[") ? 0 : 1);
        boolean belowHigh = high.isEmpty()
                || ORDER.compare(version, high) <= (range.group(5).equals("]") ? 0 : -1);
        return aboveLow && belowHigh;
    }
}
