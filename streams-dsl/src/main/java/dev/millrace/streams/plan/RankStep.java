package dev.millrace.streams.plan;

import java.util.List;

/** A half of a {@code topN}. A repartition topic lies between the two. */
public sealed interface RankStep extends Step {

    /** Sends each change of a table to the partition of the row's group. */
    record Send(Ranking ranking) implements RankStep {
        public BackfillMark backfill() {
            return new BackfillMark(ranking.rows(), ranking.size());
        }

        @Override
        public List<BackfillMark> backfills() {
            return List.of(backfill());
        }
    }

    /** Keeps the rows of each group, and ranks them. */
    record Select(Ranking ranking) implements RankStep {
        @Override
        public List<StoreSpec> stores() {
            return List.of(ranking.rows(), ranking.ranks());
        }
    }
}
