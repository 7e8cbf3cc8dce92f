package dev.millrace.streams.processor;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A {@link Processor} that keeps its context. */
public abstract class ContextualProcessor<KIn, VIn, KOut, VOut> implements Processor<KIn, VIn, KOut, VOut> {

    private @Nullable ProcessorContext<KOut, VOut> context;

    @Override
    public void init(ProcessorContext<KOut, VOut> context) {
        this.context = context;
    }

    protected final ProcessorContext<KOut, VOut> context() {
        return Objects.requireNonNull(context, "The processor has no context: call super.init(context) in init.");
    }
}
