package dev.millrace.cli.cluster;

import java.util.Locale;

/**
 * The HTTP listeners of a cluster on one machine.
 *
 * @param first the port of the first node, which those of the others follow
 */
public record HttpPorts(int first, Kind kind) {

    /** The parts behind each listener, beside the metrics and the console. */
    public enum Kind {
        /** A Connect worker and the schema registry. */
        WORKERS(",connect"),
        SCHEMAS(",schemas"),
        /** No further part. */
        HTTP("");

        private final String roles;

        Kind(String roles) {
            this.roles = roles;
        }

        /** Returns the word in the names of the option and of the stored setting. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    int of(int node) {
        return first + node - 1;
    }

    String option() {
        return "--" + kind.word() + "-port";
    }

    /** Returns the end of process.roles. */
    String furtherRoles() {
        return kind.roles;
    }

    /** Returns the change that gives a node of an existing cluster such a listener. */
    String remedy() {
        return (kind.roles.isEmpty() ? "" : "add " + kind.roles.substring(1) + " to process.roles and ")
                + "set http.listeners";
    }
}
