package dev.millrace.streams.kafka.store;

import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.internals.SegmentedBytesStore;
import org.apache.kafka.streams.state.internals.StoreQueryUtils;
import org.apache.kafka.streams.state.internals.WrappedStateStore;
import org.jspecify.annotations.Nullable;

/** Presents a segmented store as one of windows or sessions. Since 4.4, Kafka's classes for this accept only its RocksDB stores. */
abstract class SegmentedView extends WrappedStateStore<SegmentedBytesStore, Object, Object> {

    private @Nullable StateStoreContext context;

    SegmentedView(SegmentedBytesStore segmented) {
        super(segmented);
    }

    @Override
    public final void init(StateStoreContext given, StateStore root) {
        context = given;
        super.init(given, root);
    }

    @Override
    public final <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        return StoreQueryUtils.handleBasicQueries(query, bound, config, this, getPosition(), context);
    }
}
