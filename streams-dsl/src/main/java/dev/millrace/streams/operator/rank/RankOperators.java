package dev.millrace.streams.operator.rank;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RankStep;
import dev.millrace.streams.plan.Ranking;

/** Builds the operators of a {@code topN}. */
public final class RankOperators {

    private RankOperators() {}

    public static Operator create(RankStep step, OperatorSetup setup) {
        if (step instanceof RankStep.Send send) {
            return new RowSender(setup, send);
        }
        Ranking ranking = ((RankStep.Select) step).ranking();
        return new TopNOperator(setup, ranking, new RankFormat(setup, ranking));
    }
}
