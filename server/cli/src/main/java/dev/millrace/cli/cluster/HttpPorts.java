package dev.millrace.cli.cluster;

/**
 * The HTTP listeners of a cluster on one machine.
 *
 * @param first the port of the first node, which those of the others follow
 * @param workers whether each node has a Connect worker beside its schema registry
 */
public record HttpPorts(int first, boolean workers) {

    /** Returns the word in the names of the option and of the stored setting. */
    static String word(boolean workers) {
        return workers ? "workers" : "schemas";
    }

    int of(int node) {
        return first + node - 1;
    }

    String option() {
        return "--" + word(workers) + "-port";
    }

    String role() {
        return workers ? "connect" : "schemas";
    }
}
