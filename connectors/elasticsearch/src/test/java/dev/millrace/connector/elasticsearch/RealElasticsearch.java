package dev.millrace.connector.elasticsearch;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;

/**
 * A real node that all tests of a run share, each with indexes of its own: the one at the system property {@code
 * millrace.elasticsearch}, else one that is started in a process of its own, and ends with this one.
 */
public final class RealElasticsearch {

    private static final String URL = System.getProperty("millrace.elasticsearch", "");

    private RealElasticsearch() {}

    public static String url() {
        return URL.isEmpty() ? Started.NODE.url() : URL;
    }

    /** Kills the node and starts it again. Skips the test on a node that this run has not started. */
    static void restart() throws IOException, InterruptedException {
        assumeTrue(URL.isEmpty(), "the node at millrace.elasticsearch can't be restarted");
        Started.NODE.restart();
    }

    /** Started when a test first asks for it. */
    private static final class Started {
        private static final NodeProcess NODE = new NodeProcess();
    }
}
