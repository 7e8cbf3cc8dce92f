package dev.millrace.broker.coordinator.transaction;

import dev.millrace.broker.statemachine.Decision;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** Decides which partitions belong to a transaction. These get a marker at its end. */
record TransactionPartitionRules(Transactions transactions, DelayedCommands delayedCommands) {

    Decision<TransactionEvent> decide(AddPartitions command, long nowMs) {
        Errors error = ProducerChecks.check(command.transactionalId(), command.producer(), transactions);
        if (error != Errors.NONE) {
            return Decision.answer(command.callback(), error);
        }
        TransactionState state = transactions.state(command.transactionalId());
        Decision.Builder<TransactionEvent> decision = Decision.builder();
        if (state instanceof TransactionState.Ongoing ongoing) {
            if (!ongoing.partitions().containsAll(command.partitions())) {
                decision.event(new TransactionEvent.StateEntered(
                        command.transactionalId(), ongoing.with(command.partitions(), command.clientVersion(), nowMs)));
            }
            decision.answer(command.callback(), Errors.NONE);
        } else if (state instanceof TransactionState.Idle idle) {
            TransactionState.Ongoing begun = idle.begin(command.partitions(), command.clientVersion(), nowMs);
            decision.event(new TransactionEvent.StateEntered(command.transactionalId(), begun))
                    .schedule(new AbortTimedOut(command.transactionalId()), begun.deadlineMs())
                    .answer(command.callback(), Errors.NONE);
        } else {
            delayedCommands.delay(decision, command, nowMs);
        }
        return decision.build();
    }

    Decision<TransactionEvent> decide(VerifyPartitions command) {
        Errors error = ProducerChecks.check(command.transactionalId(), command.producer(), transactions);
        TransactionState state = transactions.state(command.transactionalId());
        if (error == Errors.NONE && state instanceof TransactionState.Ending) {
            error = Errors.CONCURRENT_TRANSACTIONS;
        }
        Set<TopicPartition> added = state == null ? Set.of() : state.partitions();
        Map<TopicPartition, Errors> results = new HashMap<>();
        for (TopicPartition partition : command.partitions()) {
            results.put(
                    partition,
                    error != Errors.NONE || added.contains(partition) ? error : Errors.TRANSACTION_ABORTABLE);
        }
        return Decision.answer(command.callback(), results);
    }
}
