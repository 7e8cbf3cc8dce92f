package dev.millrace.streams;

import dev.millrace.streams.config.Settings;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.runtime.ClientSupplier;
import dev.millrace.streams.runtime.DslFrontEnd;
import dev.millrace.streams.runtime.FrontEnd;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.utils.Utils;

/** Supplies main consumers that report each poll. */
record ObservedPolls(Runnable onPoll) implements ClientSupplier {

    static StreamsApplication application(Topology topology, Properties config, Runnable onPoll) {
        Settings settings = Settings.parse(Utils.propsToMap(config));
        FrontEnd plain = new DslFrontEnd(settings, new InternalTopics(settings.applicationId(), topology.plan()));
        return new StreamsApplication(new ObservedPolls(onPoll).supplying(plain), settings);
    }

    private FrontEnd supplying(FrontEnd plain) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object result = method.invoke(plain, arguments);
            if (result instanceof FrontEnd renamed) {
                return supplying(renamed);
            }
            return result instanceof ClientSupplier ? this : result;
        };
        return (FrontEnd)
                Proxy.newProxyInstance(FrontEnd.class.getClassLoader(), new Class<?>[] {FrontEnd.class}, handler);
    }

    @Override
    public Consumer<byte[], byte[]> mainConsumer(Map<String, Object> config) {
        return new KafkaConsumer<>(config) {
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                onPoll.run();
                return super.poll(timeout);
            }
        };
    }
}
