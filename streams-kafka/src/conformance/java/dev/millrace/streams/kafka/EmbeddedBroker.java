package dev.millrace.streams.kafka;

import dev.millrace.broker.Broker;
import dev.millrace.broker.BrokerConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A broker in this JVM. It needs the kafka-clients that it is built with. When the tests run with another release, {@code
 * -Dmillrace.broker.clients} names that jar, and the broker gets a class loader of its own.
 */
record EmbeddedBroker(String bootstrap, Runnable stop) {

    private static final @Nullable String CLIENTS_JAR = System.getProperty("millrace.broker.clients");
    private static final ClassLoader LOADER = CLIENTS_JAR == null
            ? EmbeddedBroker.class.getClassLoader()
            : new OtherKafkaLoader(List.of(Path.of(CLIENTS_JAR)));

    static EmbeddedBroker start(Map<String, String> settings) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(LOADER); // The broker's threads inherit it.
        try {
            @SuppressWarnings("unchecked")
            var starter = (Function<Map<String, String>, Map.Entry<String, Runnable>>)
                    LOADER.loadClass(Starter.class.getName()).getConstructor().newInstance();
            Map.Entry<String, Runnable> started = starter.apply(settings);
            return new EmbeddedBroker(started.getKey(), started.getValue());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Uses only the JDK's types towards its caller, since the class loaders share no others. */
    public static final class Starter implements Function<Map<String, String>, Map.Entry<String, Runnable>> {
        @Override
        public Map.Entry<String, Runnable> apply(Map<String, String> settings) {
            Broker broker = Broker.start(BrokerConfig.parse(settings));
            return Map.entry(broker.bootstrapServers(), broker::close);
        }
    }
}
