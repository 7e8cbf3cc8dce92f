package dev.millrace.broker.request;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.common.errors.PrincipalDeserializationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.jspecify.annotations.Nullable;

/** Encodes the caller of a forwarded request with the principal.builder.class of a listener, as Kafka does. Any thread. */
public final class PrincipalSerdes {

    private final Function<String, KafkaPrincipalSerde> create;

    /** Kafka shares no instance between connections, so a plugin need not be thread-safe. */
    private final Map<String, KafkaPrincipalSerde> byListener = new HashMap<>();

    /** @param create gets the name of a listener */
    public PrincipalSerdes(Function<String, KafkaPrincipalSerde> create) {
        this.create = create;
    }

    public synchronized byte[] serialize(String listener, KafkaPrincipal principal) {
        return byListener.computeIfAbsent(listener, create).serialize(principal);
    }

    /** @throws PrincipalDeserializationException when the bytes are not those of this listener's class */
    public synchronized KafkaPrincipal deserialize(String listener, byte @Nullable [] principal) {
        try {
            return Objects.requireNonNull(
                    byListener.computeIfAbsent(listener, create).deserialize(principal));
        } catch (RuntimeException e) {
            throw new PrincipalDeserializationException("The envelope's principal can't be read.", e);
        }
    }
}
