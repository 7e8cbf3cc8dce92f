package dev.millrace.pipeline.code;

import dev.millrace.connect.worker.code.Digests;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The setting {@value #SETTING}, which names a job's artifacts for people: {@code Sales.java=3f9a0c12be47,lib/rates.jar=…}. Stateless. */
public final class CodeFiles {

    public static final String SETTING = "job.code.files";

    private CodeFiles() {}

    /** Returns the setting's value. A comma in a name is written as in a URL. */
    public static String of(List<Artifact> artifacts) {
        return artifacts.stream()
                .map(artifact -> artifact.name().replace(",", "%2C") + "=" + Digests.abbreviate(artifact.digest()))
                .collect(Collectors.joining(","));
    }

    /** Returns the abbreviated digests by name. Those of artifacts with the same name are joined. */
    public static Map<String, String> parse(@Nullable String value) {
        Map<String, String> digests = new LinkedHashMap<>();
        for (String file : value == null ? new String[0] : value.split(",", -1)) {
            int equals = file.lastIndexOf('=');
            if (equals > 0) {
                digests.merge(
                        file.substring(0, equals).replace("%2C", ","), file.substring(equals + 1), String::concat);
            }
        }
        return digests;
    }
}
