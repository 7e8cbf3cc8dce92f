package dev.millrace.broker.sasl;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Checks credentials with a sasl.server.callback.handler.class. Kafka has an instance for each network thread, so an
 * instance serves one thread at a time here too.
 */
final class HandlerCheck implements CredentialCheck {

    private final Queue<AuthenticateCallbackHandler> idle = new ConcurrentLinkedQueue<>();

    /** @param threads how many threads may call {@link #handle} at once */
    HandlerCheck(Class<?> type, MechanismSettings settings, int threads) {
        List<AppConfigurationEntry> jaas = settings.jaasEntries();
        try {
            for (int i = 0; i < threads; i++) {
                AuthenticateCallbackHandler handler =
                        Utils.newInstance(type.asSubclass(AuthenticateCallbackHandler.class));
                idle.add(handler);
                handler.configure(settings.forPlugins(), settings.mechanism, jaas);
            }
        } catch (RuntimeException | LinkageError e) {
            close();
            throw new ConfigException(settings.fullName(BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG)
                    + "=" + type.getName() + ": "
                    + (AuthenticateCallbackHandler.class.isAssignableFrom(type)
                            ? "can't be configured: " + MechanismSettings.rootMessage(e)
                            : "the class must implement " + AuthenticateCallbackHandler.class.getName()));
        }
    }

    @Override
    public @Nullable String handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        AuthenticateCallbackHandler handler = idle.remove();
        try {
            handler.handle(callbacks);
            return null;
        } finally {
            idle.add(handler);
        }
    }

    @Override
    public void close() {
        for (AuthenticateCallbackHandler handler = idle.poll(); handler != null; handler = idle.poll()) {
            Utils.closeQuietly(handler::close, "SASL callback handler");
        }
    }
}
