package dev.millrace.broker.sasl;

import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG;

import dev.millrace.broker.metadata.image.ClientImage;
import java.util.Locale;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.apache.kafka.common.utils.KafkaThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns one mechanism of one listener: its check, and the threads that run it. A plugin that hangs therefore delays
 * neither a network loop nor other logins, such as those between nodes. Any thread.
 */
final class ServerMechanism implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServerMechanism.class);

    private static final int THREADS_MAX = 3;
    private static final int THREAD_IDLE_SECONDS = 30;

    final MechanismSettings settings;
    final CredentialCheck check;

    /** Its queue has one task for each open connection at most. */
    final ThreadPoolExecutor threads;

    /** @param forNodes whether the nodes log in to each other with this listener and mechanism */
    ServerMechanism(MechanismSettings settings, Supplier<ClientImage> clients, boolean forNodes) {
        this.settings = settings;
        this.check = checkFor(settings, clients, forNodes);
        String name = ("millrace-login-" + settings.listener + "-" + settings.mechanism).toLowerCase(Locale.ROOT);
        this.threads = new ThreadPoolExecutor(
                THREADS_MAX,
                THREADS_MAX,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> KafkaThread.daemon(name, task));
        threads.allowCoreThreadTimeOut(true);
    }

    private static CredentialCheck checkFor(
            MechanismSettings settings, Supplier<ClientImage> clients, boolean forNodes) {
        Class<?> handler = (Class<?>) settings.own(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG);
        if (handler == null && settings.get(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG) != null) {
            throw new ConfigException(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG + " counts only with a listener and a"
                    + " mechanism: name it " + settings.fullName(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG));
        }
        if (handler == OAuthBearerUnsecuredValidatorCallbackHandler.class) {
            LOG.warn(
                    "The listener {} accepts unsigned tokens, so a client can log in as any user: remove {}",
                    settings.listener,
                    settings.fullName(SASL_SERVER_CALLBACK_HANDLER_CLASS_CONFIG));
        }
        if (handler != null && handler != OAuthBearerValidatorCallbackHandler.class) {
            return new HandlerCheck(handler, settings, THREADS_MAX);
        }
        return switch (settings.mechanism) {
            case MechanismSettings.PLAIN -> usersOfJaas(settings);
            case MechanismSettings.OAUTHBEARER -> TokenCheck.open(settings);
            default -> new ScramCheck(settings, clients, forNodes);
        };
    }

    private static CredentialCheck usersOfJaas(MechanismSettings settings) {
        String module = PlainLoginModule.class.getName();
        if (settings.jaasEntries().stream()
                .noneMatch(entry -> entry.getLoginModuleName().equals(module))) {
            throw settings.needsJaas(
                    "The listener " + settings.listener + " has PLAIN, but no users",
                    module + " required user_NAME=\"PASSWORD\";");
        }
        return new HandlerCheck(PlainServerCallbackHandler.class, settings, THREADS_MAX);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        check.close();
    }
}
