package dev.millrace.streams.operator.relation;

import dev.millrace.streams.operator.Operator;
import dev.millrace.streams.operator.OperatorSetup;
import dev.millrace.streams.plan.RelationStep;

/** Creates the operators of relations. */
public final class RelationOperators {

    private RelationOperators() {}

    public static Operator create(RelationStep step, OperatorSetup setup) {
        if (step instanceof RelationStep.Read read) {
            return new ReadOperator(setup, read);
        } else if (step instanceof RelationStep.Send send) {
            return new SendOperator(setup, send);
        } else if (step instanceof RelationStep.Receive receive) {
            return new ReceiveOperator(setup, receive);
        } else if (step instanceof RelationStep.FromTable table) {
            return new FromTableOperator(setup, table);
        } else if (step instanceof RelationStep.ToPairs pairs) {
            return new ToPairsOperator(setup, pairs);
        } else if (step instanceof RelationStep.Upsert upsert) {
            return new UpsertOperator(setup, upsert);
        } else if (step instanceof RelationStep.Values values) {
            return new ValuesOperator(setup, values);
        } else if (step instanceof RelationStep.Compute compute) {
            return new ComputeOperator(setup, compute);
        } else if (step instanceof RelationStep.ComputeTentative compute) {
            return new TentativeOperator(setup, compute);
        } else if (step instanceof RelationStep.Join join) {
            return new JoinOperator(setup, join);
        } else if (step instanceof RelationStep.Index index) {
            return new IndexOperator(setup, index);
        } else if (step instanceof RelationStep.Lookup lookup) {
            return new LookupOperator(setup, lookup);
        } else if (step instanceof RelationStep.PartialAggregate partial) {
            return new PartialGroupOperator(setup, partial);
        } else if (step instanceof RelationStep.Aggregate aggregate) {
            return new GroupOperator(setup, aggregate);
        } else if (step instanceof RelationStep.Top top) {
            return new TopOperator(setup, top);
        } else if (step instanceof RelationStep.Over over) {
            return new OverOperator(setup, over);
        } else if (step instanceof RelationStep.Timed timed) {
            return new TimedOperator(setup, timed);
        } else if (step instanceof RelationStep.Recursion recursion) {
            return new RecursionOperator(setup, recursion);
        } else if (step instanceof RelationStep.Feedback) {
            return ((RecursionOperator) setup.parent(1)).feedback(setup);
        } else if (step instanceof RelationStep.Sessions sessions) {
            return sessions.expires()
                    ? new FinalSessionOperator(setup, sessions)
                    : new SessionOperator(setup, sessions);
        } else if (step instanceof RelationStep.Identify identify) {
            return new IdentifyOperator(setup, identify);
        }
        return new ResultOperator(setup, (RelationStep.Result) step);
    }
}
