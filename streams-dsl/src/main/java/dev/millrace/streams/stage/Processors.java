package dev.millrace.streams.stage;

import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kstream.KStream;
import dev.millrace.streams.kstream.Materialized;
import dev.millrace.streams.kstream.Named;
import dev.millrace.streams.kstream.StoreDeclaration;
import dev.millrace.streams.kstream.Timers;
import dev.millrace.streams.plan.PlanNode;
import dev.millrace.streams.plan.StoreSpec;
import dev.millrace.streams.plan.StreamStep;
import dev.millrace.streams.processor.FixedKeyProcessorSupplier;
import dev.millrace.streams.processor.ProcessorSupplier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds the node of a processor, with its stores. */
final class Processors {

    private Processors() {}

    static <KR, VR> KStream<KR, VR> process(
            StreamStage<?, ?> stream,
            ProcessorSupplier<?, ?, ?, ?> supplier,
            @Nullable Named named,
            StoreDeclaration[] stores) {
        String name = stream.graph.names.or(named, "KSTREAM-PROCESSOR-");
        requireNewInstances(name, supplier::get);
        return new StreamStage<>(stream.graph, add(stream, name, supplier, stores), null, null, true);
    }

    static <K, VR> KStream<K, VR> processValues(
            StreamStage<K, ?> stream,
            FixedKeyProcessorSupplier<?, ?, ?> supplier,
            @Nullable Named named,
            StoreDeclaration[] stores) {
        String name = stream.graph.names.or(named, "KSTREAM-PROCESSVALUES-");
        requireNewInstances(name, supplier::get);
        PlanNode node = add(stream, name, adapted(supplier), stores);
        return new StreamStage<>(stream.graph, node, stream.keySerde, null, stream.keyChanged);
    }

    private static <K, V, VR> ProcessorSupplier<K, V, K, VR> adapted(FixedKeyProcessorSupplier<K, V, VR> supplier) {
        return () -> new FixedKeyAdapter<>(supplier.get());
    }

    /** Allows a lambda to be shared: it has no context. */
    @SuppressWarnings("ReferenceEquality")
    private static void requireNewInstances(String name, Supplier<?> supplier) {
        Object processor = supplier.get();
        if (processor == supplier.get() && !processor.getClass().isSynthetic()) {
            throw new TopologyException("The supplier of processor '" + name
                    + "' returns the same instance twice, which tasks would share: create a new one in each call.");
        }
    }

    private static PlanNode add(
            StreamStage<?, ?> stream, String name, ProcessorSupplier<?, ?, ?, ?> supplier, StoreDeclaration[] stores) {
        var own = new ArrayList<StoreSpec>();
        var shared = new LinkedHashMap<String, PlanNode>();
        var timers = new ArrayList<StreamStep.TimerSpec>();
        for (StoreDeclaration declaration : stores) {
            String store = declaration.storeName();
            if (store == null) {
                throw new TopologyException(
                        "A store of processor '" + name + "' has no name: declare it with Materialized.as(name).");
            }
            if (declaration instanceof Timers declared) {
                StoreSpec spec = StoreSpec.ofDeadlines(store, declared.keySerde(), "timers");
                timers.add(new StreamStep.TimerSpec(spec, declared.wallClock()));
                continue;
            }
            var materialized = (Materialized<?, ?>) declaration;
            PlanNode owner = stream.graph.ownerOf(store);
            if (owner != null && isShared(owner, store, materialized)) {
                shared.put(store, owner);
            } else {
                own.add(StoreSpec.of(store, materialized, null));
            }
        }
        var step = new StreamStep.RunProcessor(Erased.supplier(supplier), own, shared, timers);
        return stream.graph.add(name, step, stream.node);
    }

    /** Returns whether the declaration refers to the store of an earlier processor: by its name alone, or with the same options. */
    private static boolean isShared(PlanNode owner, String store, Materialized<?, ?> declared) {
        StoreSpec wanted = StoreSpec.of(store, declared, null);
        return owner.step() instanceof StreamStep.RunProcessor earlier
                && earlier.ownStores().stream()
                        .anyMatch(spec -> spec.equals(wanted)
                                || (spec.name().equals(store) && declared.equals(Materialized.as(store))));
    }
}
