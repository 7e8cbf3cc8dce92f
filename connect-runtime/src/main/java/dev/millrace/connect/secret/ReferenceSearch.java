package dev.millrace.connect.secret;

import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Refuses values on which Kafka's pattern for references backtracks for seconds or hours. */
final class ReferenceSearch {

    private static final double STEPS_MAX = 1e6;

    private ReferenceSearch() {}

    /** @throws ConfigException if the value has many starts of references that are none */
    static void requireQuick(String setting, @Nullable String value) {
        if (value != null && steps(value) > STEPS_MAX) {
            throw new ConfigException(
                    setting + " has too many ${ that start no reference: close each as ${provider:key}");
        }
    }

    /** From each start that fails, the pattern reads up to the next brace, and again for each pair of colons. */
    private static double steps(String value) {
        double steps = 0;
        int colons = 0;
        int brace = -1;
        for (int at = value.length() - 1; at >= 0; at--) {
            if (value.charAt(at) == '}') {
                brace = at;
                colons = 0;
            } else if (value.charAt(at) == ':') {
                colons++;
            } else if (value.startsWith("${", at) && (brace < 0 || colons == 0)) {
                steps += ((brace < 0 ? value.length() : brace) - at) * (1.0 + colons) * (1.0 + colons);
            }
        }
        return steps;
    }
}
