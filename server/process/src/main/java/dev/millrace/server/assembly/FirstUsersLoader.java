package dev.millrace.server.assembly;

import dev.millrace.broker.Broker;
import dev.millrace.broker.FirstAccess;
import dev.millrace.server.config.FirstUsers;
import dev.millrace.server.config.SecretFiles;
import java.nio.file.Path;
import java.util.Base64;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.slf4j.LoggerFactory;

/** Passes the file of first users to the broker. It is no part of a bean, because Weld would load its classes. */
final class FirstUsersLoader {

    private FirstUsersLoader() {}

    static void storeOnce(Path file, Broker broker) {
        SecretFiles.exposure(file).ifPresent(LoggerFactory.getLogger(FirstUsersLoader.class)::warn);
        broker.storeOnce(() -> {
            FirstUsers first = FirstUsers.read(file);
            return new FirstAccess(
                    first.users().stream().map(FirstUsersLoader::upsertion).toList(), first.acls());
        });
    }

    private static ScramCredentialUpsertion upsertion(FirstUsers.User user) {
        return new ScramCredentialUpsertion()
                .setName(user.name())
                .setMechanism(user.mechanism().type())
                .setIterations(user.iterations())
                .setSalt(Base64.getDecoder().decode(user.salt()))
                .setSaltedPassword(Base64.getDecoder().decode(user.saltedPassword()));
    }
}
