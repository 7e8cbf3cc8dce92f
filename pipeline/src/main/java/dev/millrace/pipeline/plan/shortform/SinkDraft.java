package dev.millrace.pipeline.plan.shortform;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.end.WriteMode;
import java.util.List;
import java.util.stream.Stream;

/** The draft of a sink. */
final class SinkDraft extends Draft<SinkEnd> {

    private final Subscription subscription;
    private final boolean inputEnds;

    SinkDraft(Endpoint endpoint, SinkEnd end, Pipeline pipeline, Subscription subscription, boolean inputEnds) {
        super(endpoint, end, pipeline);
        this.subscription = subscription;
        this.inputEnds = inputEnds;
    }

    @Override
    public List<Topics> topics() {
        return subscription.topics();
    }

    @Override
    public boolean inputEnds() {
        return inputEnds;
    }

    boolean reads(Topics written) {
        return subscription.reads(written);
    }

    WriteMode mode() {
        return end().mode(this);
    }

    /** Returns whether the target is a file for one table, which takes one partition. */
    boolean writesOneFile() {
        return has(Trait.FILES)
                && !end().hasTables()
                && Stream.concat(values("path").stream(), Stream.ofNullable(value("url")))
                        .anyMatch(end().type()::isFile);
    }
}
