package dev.millrace.broker.request.record;

import dev.millrace.broker.coordination.transaction.TransactionVerifier;
import dev.millrace.broker.request.ApiHandler;
import dev.millrace.broker.request.BrokerContext;
import java.util.List;

/** Creates the handlers for requests about records. */
public final class RecordApis {

    /** At some 200 bytes each, the partitions of all fetch sessions take a fifth of the heap at most. */
    private static final long SESSION_PARTITIONS_MAX = Runtime.getRuntime().maxMemory() / 1024;

    private RecordApis() {}

    /** Returns all handlers. */
    public static List<ApiHandler<?, ?>> handlers(BrokerContext context, TransactionVerifier verifier) {
        int slots = context.fixedInt("max.incremental.fetch.session.cache.slots");
        FetchSessions sessions = new FetchSessions(() -> slots, SESSION_PARTITIONS_MAX, () ->
                (int) context.randomIds().get().getLeastSignificantBits());
        return List.of(
                new ProduceHandler(context, verifier),
                new FetchHandler(context, sessions),
                new ListOffsetsHandler(context),
                new OffsetForLeaderEpochHandler(context),
                new DeleteRecordsHandler(context),
                new DescribeProducersHandler(context));
    }
}
