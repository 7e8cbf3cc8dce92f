package dev.millrace.broker.cluster.invariant;

/** The outcome of one transaction. Its markers, its readers and the response to its producer must all agree. */
public final class TransactionOutcome {
    private final String name;
    private boolean commitRequested;
    private Boolean committed;

    TransactionOutcome(String name) {
        this.name = name;
    }

    public void onCommitRequested() {
        commitRequested = true;
    }

    public void onEnded(boolean commit) {
        Invariant.TRANSACTION_IS_ATOMIC.require(
                commitRequested || !commit, () -> name + " is committed without a request");
        Invariant.TRANSACTION_IS_ATOMIC.require(
                committed == null || committed == commit, () -> name + " is both committed and aborted");
        committed = commit;
    }
}
