package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Decision;
import java.util.ArrayList;
import java.util.List;

/** Deletes transactional ids that have not been in use for {@code transactional.id.expiration.ms}. */
record TransactionalIdExpirationRules(Transactions transactions, TransactionConfig config) {

    /** The limit for one decision. The next decision follows in the next turn of the loop. */
    static final int EXPIRED_MAX = 500;

    Decision<TransactionEvent> decide(ExpireTransactionalIds timer, long nowMs) {
        List<String> expired = new ArrayList<>();
        transactions.forEach((transactionalId, state) -> {
            if (expired.size() < EXPIRED_MAX && isExpired(state, nowMs)) {
                expired.add(transactionalId);
            }
        });
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        expired.forEach(transactionalId -> decision.event(new TransactionEvent.Expired(transactionalId)));
        long pauseMs = expired.size() < EXPIRED_MAX ? config.expirationIntervalMs() : 0;
        return decision.schedule(timer, Deadline.after(nowMs, pauseMs).atMs()).build();
    }

    private boolean isExpired(TransactionState state, long nowMs) {
        return state instanceof TransactionState.Idle
                && Deadline.after(state.updatedMs(), config.idExpirationMs()).hasPassed(nowMs);
    }
}
