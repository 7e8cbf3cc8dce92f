package dev.millrace.streams.runtime.commit;

import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts the open transactions of members that have left the group. Until its timeout, such a transaction would hold up the tasks' new owners and all
 * readers of the output. Only speed depends on this: the group refuses the offsets of a former member in any case.
 */
public record AbandonedTransactions(Admin admin) {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedTransactions.class);

    /** Returns at once. An id without an open transaction is left alone, since a restarted instance may have taken it. */
    public void abort(String transactionalId) {
        admin.describeTransactions(Set.of(transactionalId))
                .description(transactionalId)
                .whenComplete((found, error) -> {
                    if (error != null) {
                        onFailure(transactionalId, error);
                    } else if (found.state() == TransactionState.ONGOING) {
                        fence(transactionalId);
                    }
                });
    }

    private void fence(String transactionalId) {
        admin.fenceProducers(Set.of(transactionalId)).all().whenComplete((done, error) -> {
            if (error != null) {
                onFailure(transactionalId, error);
            } else {
                LOG.info("The transaction of a former member is aborted: transactionalId={}", transactionalId);
            }
        });
    }

    private static void onFailure(String transactionalId, Throwable error) {
        if (!(error instanceof TransactionalIdNotFoundException)) { // The id of an idle member expires.
            LOG.warn(
                    "The transaction of a former member can't be aborted, so its tasks may wait for its timeout: transactionalId={} error={}",
                    transactionalId,
                    error.toString());
        }
    }
}
