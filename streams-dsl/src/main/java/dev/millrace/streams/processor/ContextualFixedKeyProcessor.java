package dev.millrace.streams.processor;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A {@link FixedKeyProcessor} that keeps its context. */
public abstract class ContextualFixedKeyProcessor<KIn, VIn, VOut> implements FixedKeyProcessor<KIn, VIn, VOut> {

    private @Nullable FixedKeyProcessorContext<KIn, VOut> context;

    @Override
    public void init(FixedKeyProcessorContext<KIn, VOut> context) {
        this.context = context;
    }

    protected final FixedKeyProcessorContext<KIn, VOut> context() {
        return Objects.requireNonNull(context, "The processor has no context: call super.init(context) in init.");
    }
}
