package dev.millrace.streams.stage;

import dev.millrace.streams.processor.FixedKeyProcessor;
import dev.millrace.streams.processor.FixedKeyProcessorContext;
import dev.millrace.streams.processor.FixedKeyRecord;
import dev.millrace.streams.processor.Processor;
import dev.millrace.streams.processor.ProcessorContext;
import dev.millrace.streams.processor.Record;

/** Runs a processor that keeps the keys as a general one. The engine's context serves both kinds. */
record FixedKeyAdapter<K, V, VR>(FixedKeyProcessor<K, V, VR> processor) implements Processor<K, V, K, VR> {

    @Override
    @SuppressWarnings("unchecked")
    public void init(ProcessorContext<K, VR> context) {
        processor.init((FixedKeyProcessorContext<K, VR>) context);
    }

    @Override
    public void process(Record<K, V> record) {
        processor.process(new FixedKeyRecord<>(record.key(), record.value(), record.timestamp(), record.headers()));
    }

    @Override
    public void close() {
        processor.close();
    }
}
