package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.statemachine.Deadline;
import dev.millrace.broker.statemachine.Decision;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides how a transaction ends. The outcome is final once it is in the log. Then the client gets its answer, and
 * every partition of the transaction gets a marker.
 */
record EndTransactionRules(
        Transactions transactions, DelayedCommands delayedCommands, int coordinatorEpoch, IntSupplier finalizedLevel) {

    /** The delay before a marker is sent again to a partition that could not take it. */
    static final long MARKER_RETRY_MS = 200;

    /**
     * Returns the cluster's level of {@code transaction.version}, which applies when the coordinator itself ends a
     * transaction.
     */
    short transactionVersion() {
        return (short) finalizedLevel.getAsInt();
    }

    Decision<TransactionEvent> decide(EndTransaction command, long nowMs) {
        return TransactionVersions.bumpsEpoch(command.clientVersion())
                ? endBumpingEpoch(command, nowMs)
                : endKeepingEpoch(command, nowMs);
    }

    /**
     * Ends a transaction under {@code transaction.version} 2 or later, where each transaction has its own epoch. A late
     * EndTxn has the epoch of an earlier transaction and changes nothing (KAFKA-17754).
     */
    private Decision<TransactionEvent> endBumpingEpoch(EndTransaction command, long nowMs) {
        TransactionState state = transactions.state(command.transactionalId());
        if (command.transactionalId().isEmpty() || state == null) {
            return Decision.answer(
                    command.callback(),
                    EndTransaction.Result.of(
                            ProducerChecks.check(command.transactionalId(), command.producer(), transactions)));
        }
        if (state.producer().isSuccessorOf(command.producer()) && !isUnderWay(state)) {
            return Decision.answer(command.callback(), repeatedAnswer(state, command.committed()));
        }
        Errors error = ProducerChecks.check(command.transactionalId(), command.producer(), transactions);
        if (error == Errors.NONE && state instanceof TransactionState.Ending) {
            error = Errors.CONCURRENT_TRANSACTIONS;
        } else if (error == Errors.NONE && command.committed() && state instanceof TransactionState.Idle) {
            // Brokers may have added the partitions at a newer coordinator. Writing the same state again holds the
            // fatal answer back until the replicas have confirmed this coordinator.
            return Decision.<TransactionEvent>builder()
                    .event(new TransactionEvent.StateEntered(command.transactionalId(), state))
                    .answer(command.callback(), EndTransaction.Result.of(Errors.INVALID_TXN_STATE))
                    .build();
        }
        if (error != Errors.NONE) {
            return Decision.answer(command.callback(), EndTransaction.Result.of(error));
        }
        if (state.producer().needsNewIdToEnd(command.clientVersion()) && command.newId() == null) {
            return Decision.<TransactionEvent>builder()
                    .effect(new AllocateProducerId(command))
                    .build();
        }
        TransactionState.Ending ending = state instanceof TransactionState.Ongoing ongoing
                ? ongoing.prepare(command.committed(), command.clientVersion(), command.newId(), nowMs)
                : ((TransactionState.Idle) state).prepareEmptyAbort(command.clientVersion(), command.newId(), nowMs);
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        enter(decision, command.transactionalId(), ending);
        return decision.answer(
                        command.callback(),
                        EndTransaction.Result.of(ending.producer().nextIdAndEpoch()))
                .build();
    }

    /** Returns whether no end has been decided that a client could repeat. */
    private static boolean isUnderWay(TransactionState state) {
        return state instanceof TransactionState.Ongoing || state instanceof TransactionState.Empty;
    }

    private Decision<TransactionEvent> endKeepingEpoch(EndTransaction command, long nowMs) {
        Errors error = ProducerChecks.check(command.transactionalId(), command.producer(), transactions);
        TransactionState state = transactions.state(command.transactionalId());
        if (error != Errors.NONE || state == null) {
            return Decision.answer(command.callback(), EndTransaction.Result.of(error));
        }
        if (state instanceof TransactionState.Ongoing ongoing) {
            Decision.Builder<TransactionEvent> decision = Decision.builder();
            enter(
                    decision,
                    command.transactionalId(),
                    ongoing.prepare(command.committed(), command.clientVersion(), null, nowMs));
            return decision.answer(
                            command.callback(),
                            EndTransaction.Result.of(state.producer().idAndEpoch()))
                    .build();
        }
        return Decision.answer(command.callback(), repeatedAnswer(state, command.committed()));
    }

    /** Returns the answer to a repeated EndTxn, whose first answer may have been lost. */
    private static EndTransaction.Result repeatedAnswer(TransactionState state, boolean committed) {
        TransactionStatus status = state.status();
        if (status == (committed ? TransactionStatus.COMPLETE_COMMIT : TransactionStatus.COMPLETE_ABORT)) {
            return EndTransaction.Result.of(state.producer().idAndEpoch());
        }
        return EndTransaction.Result.of(
                status == (committed ? TransactionStatus.PREPARE_COMMIT : TransactionStatus.PREPARE_ABORT)
                        ? Errors.CONCURRENT_TRANSACTIONS
                        : Errors.INVALID_TXN_STATE);
    }

    Decision<TransactionEvent> decide(AbortTimedOut timer, long nowMs) {
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        if (transactions.state(timer.transactionalId()) instanceof TransactionState.Ongoing ongoing) {
            if (new Deadline(ongoing.deadlineMs()).hasPassed(nowMs)) {
                short version = transactionVersion();
                if (ongoing.producer().needsNewIdToEnd(version) && timer.newId() == null) {
                    decision.effect(new AllocateProducerId(timer));
                } else {
                    enter(decision, timer.transactionalId(), ongoing.prepareAbortFenced(version, timer.newId(), nowMs));
                }
            } else {
                decision.schedule(new AbortTimedOut(timer.transactionalId()), ongoing.deadlineMs());
            }
        }
        return decision.build();
    }

    /** Starts to end the transaction as {@code state} says. */
    void enter(Decision.Builder<TransactionEvent> decision, String transactionalId, TransactionState.Ending state) {
        decision.event(new TransactionEvent.StateEntered(transactionalId, state))
                .cancel(new AbortTimedOut(transactionalId))
                .effect(markers(transactionalId, transactions.nextDeliveryId(), state, state.partitions()));
    }

    Decision<TransactionEvent> decide(RetryMarkers timer) {
        Transactions.MarkerDelivery delivery = transactions.delivery(timer.transactionalId());
        if (!(transactions.state(timer.transactionalId()) instanceof TransactionState.Ending state)
                || delivery == null
                || delivery.id() != timer.deliveryId()) {
            return Decision.none();
        }
        Set<TopicPartition> partitions = new HashSet<>(timer.partitions());
        partitions.retainAll(delivery.missing());
        return Decision.<TransactionEvent>builder()
                .effect(markers(timer.transactionalId(), delivery.id(), state, partitions))
                .build();
    }

    private WriteMarkers markers(
            String transactionalId, long deliveryId, TransactionState.Ending state, Set<TopicPartition> partitions) {
        TransactionMarker marker = new TransactionMarker(
                state.producer().idAndEpoch(),
                coordinatorEpoch,
                state.committed(),
                state.producer().clientVersion());
        // Keeps the order. That of Set.copyOf differs between processes.
        return new WriteMarkers(
                transactionalId, deliveryId, marker, Collections.unmodifiableSet(new LinkedHashSet<>(partitions)));
    }

    Decision<TransactionEvent> decide(WriteMarkersResult answer, long nowMs) {
        String transactionalId = answer.transactionalId();
        Transactions.MarkerDelivery delivery = transactions.delivery(transactionalId);
        if (!(transactions.state(transactionalId) instanceof TransactionState.Ending state)
                || delivery == null
                || delivery.id() != answer.deliveryId()) {
            return Decision.none();
        }
        Set<TopicPartition> delivered = new HashSet<>();
        Set<TopicPartition> failed = new HashSet<>();
        for (Map.Entry<TopicPartition, Errors> result : answer.results().entrySet()) {
            if (delivery.missing().contains(result.getKey())) {
                (isFinal(result.getValue()) ? delivered : failed).add(result.getKey());
            }
        }
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        if (delivered.containsAll(delivery.missing())) {
            decision.event(new TransactionEvent.StateEntered(transactionalId, state.complete(nowMs)));
            delayedCommands.resume(decision, transactionalId);
        } else {
            decision.event(new TransactionEvent.MarkersDelivered(transactionalId, delivered));
        }
        if (!failed.isEmpty()) {
            decision.schedule(
                    new RetryMarkers(transactionalId, delivery.id(), failed),
                    Deadline.after(nowMs, MARKER_RETRY_MS).atMs());
        }
        return decision.build();
    }

    /**
     * Returns whether the partition needs no further attempt. A partition with an old message format has no
     * transactional records.
     */
    private static boolean isFinal(Errors result) {
        return result == Errors.NONE || result == Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT;
    }
}
