package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.statemachine.Decision;
import dev.millrace.broker.statemachine.ResponseCallback;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides {@link InitProducerId}. A new producer is always accepted and fences the former one. A producer that sends
 * its id and epoch may continue unless it was fenced (KIP-360).
 */
record InitProducerIdRules(
        Transactions transactions,
        EndTransactionRules endTransaction,
        DelayedCommands delayedCommands,
        TransactionConfig config) {

    Decision<TransactionEvent> decide(InitProducerId command, long nowMs) {
        if (command.transactionalId().isEmpty()) {
            return refuse(command, Errors.INVALID_REQUEST);
        }
        if (command.timeoutMs() <= 0 || command.timeoutMs() > config.timeoutMsMax()) {
            return refuse(command, Errors.INVALID_TRANSACTION_TIMEOUT);
        }
        TransactionState state = transactions.state(command.transactionalId());
        if (state == null) {
            return first(command, nowMs);
        }
        ProducerIdAndEpoch expected = command.expected();
        if (expected != null && !isKnown(expected, state.producer())) {
            return refuse(command, Errors.PRODUCER_FENCED);
        }
        if (state instanceof TransactionState.Idle idle) {
            return takeOver(command, idle, nowMs);
        }
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        if (state instanceof TransactionState.Ongoing ongoing) {
            if (expected != null && expected.epoch() != ongoing.producer().epoch()) {
                return refuse(command, Errors.PRODUCER_FENCED);
            }
            // No client has the epoch of this abort, unless it is the expected producer's own. The epoch is bumped
            // again for a new producer when the abort is complete.
            short version = endTransaction.transactionVersion();
            if (ongoing.producer().needsNewIdToEnd(version) && command.newId() == null) {
                return allocate(command);
            }
            endTransaction.enter(
                    decision, command.transactionalId(), ongoing.prepareAbortFenced(version, command.newId(), nowMs));
        }
        delayedCommands.delay(decision, command.withoutNewId(), nowMs);
        return decision.build();
    }

    /**
     * Returns whether the expected id and epoch are the current ones, the previous ones, or those of the next
     * transaction. The previous ones are valid if their epochs are exhausted: then the request can be a retry whose
     * first answer was lost.
     */
    private static boolean isKnown(ProducerIdAndEpoch expected, TransactionalProducer producer) {
        return expected.id() == producer.id()
                || expected.equals(producer.next())
                || (expected.id() == producer.previousId() && TransactionalProducer.isExhausted(expected.epoch()));
    }

    private static Decision<TransactionEvent> first(InitProducerId command, long nowMs) {
        Long newId = command.newId();
        return newId == null
                ? allocate(command)
                : enter(
                        command,
                        new TransactionState.Empty(TransactionalProducer.first(newId, command.timeoutMs()), nowMs));
    }

    private static Decision<TransactionEvent> takeOver(
            InitProducerId command, TransactionState.Idle state, long nowMs) {
        TransactionalProducer producer = state.producer();
        ProducerIdAndEpoch expected = command.expected();
        boolean isCurrent = expected == null || expected.epoch() == producer.epoch();
        if (isCurrent && producer.isExhausted()) {
            Long newId = command.newId();
            return newId == null
                    ? allocate(command)
                    : enter(
                            command,
                            state.initialized(producer.rotated(newId, command.timeoutMs(), expected != null), nowMs));
        }
        TransactionalProducer next = successor(producer, expected, command.timeoutMs());
        return next == null ? refuse(command, Errors.PRODUCER_FENCED) : enter(command, state.initialized(next, nowMs));
    }

    private static @Nullable TransactionalProducer successor(
            TransactionalProducer producer, @Nullable ProducerIdAndEpoch expected, int timeoutMs) {
        if (expected == null) {
            return producer.takenOver(timeoutMs);
        }
        if (expected.epoch() == producer.epoch()) {
            return producer.bumped(timeoutMs);
        }
        return expected.epoch() == producer.lastEpoch() ? producer.bumpRetried(timeoutMs) : null;
    }

    private static Decision<TransactionEvent> enter(InitProducerId command, TransactionState.Empty state) {
        ResponseCallback<InitProducerId.Result> callback = command.callback();
        return Decision.<TransactionEvent>builder()
                .event(new TransactionEvent.StateEntered(command.transactionalId(), state))
                .answer(callback, InitProducerId.Result.of(state.producer().idAndEpoch()))
                .build();
    }

    private static Decision<TransactionEvent> allocate(InitProducerId command) {
        return Decision.<TransactionEvent>builder()
                .effect(new AllocateProducerId(command))
                .build();
    }

    private static Decision<TransactionEvent> refuse(InitProducerId command, Errors error) {
        return Decision.answer(command.callback(), InitProducerId.Result.of(error));
    }
}
