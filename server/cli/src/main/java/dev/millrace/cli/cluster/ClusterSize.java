package dev.millrace.cli.cluster;

/** Decides the voters and replicas of a new cluster, whose node ids start at 1. */
record ClusterSize(int nodes) {

    private static final int VOTERS_MAX = 5;
    private static final int REPLICAS_MAX = 3;

    /** Returns an odd number: one more voter would tolerate no further failure. */
    int voters() {
        return Math.min(VOTERS_MAX, nodes % 2 == 0 ? nodes - 1 : nodes);
    }

    /** Returns lines of a settings file. */
    String replication() {
        int replicas = Math.min(REPLICAS_MAX, nodes);
        int inSync = Math.max(1, replicas - 1);
        return String.join(
                "\n",
                "default.replication.factor=" + replicas,
                "min.insync.replicas=" + inSync,
                "offsets.topic.replication.factor=" + replicas,
                "transaction.state.log.replication.factor=" + replicas,
                "transaction.state.log.min.isr=" + inSync);
    }
}
