package dev.millrace.cli.plugin;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of an artifact in a Maven repository. Its parts are safe in file names. */
public record Coordinates(String group, String artifact, String version) {

    private static final Pattern FORM = Pattern.compile("(\\w[\\w.-]*):(\\w[\\w.-]*):(\\w[\\w.+-]*)");
    private static final Set<String> MOVING_VERSIONS = Set.of("LATEST", "RELEASE", "latest");

    /** Parses {@code GROUP:ARTIFACT:VERSION}; empty for another form, a range or a word for the newest version. */
    public static Optional<Coordinates> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        return parts.matches() && !MOVING_VERSIONS.contains(parts.group(3))
                ? Optional.of(new Coordinates(parts.group(1), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    boolean isVersionOf(Coordinates other) {
        return group.equals(other.group) && artifact.equals(other.artifact);
    }

    String folderName() {
        return artifact + "-" + version;
    }

    @Override
    public String toString() {
        return group + ":" + artifact + ":" + version;
    }
}
