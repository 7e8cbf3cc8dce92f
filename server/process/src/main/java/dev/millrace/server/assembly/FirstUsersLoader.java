package dev.millrace.server.assembly;

import dev.millrace.broker.Broker;
import dev.millrace.broker.request.security.FirstAccess;
import dev.millrace.server.config.FirstUsers;
import dev.millrace.server.config.SecretFiles;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Passes the file of first users to the broker. It is no part of a bean, because Weld would load its classes. */
final class FirstUsersLoader {

    private FirstUsersLoader() {}

    static void storeOnce(Path file, Broker broker) {
        SecretFiles.exposure(file).ifPresent(LoggerFactory.getLogger(FirstUsersLoader.class)::warn);
        broker.storeOnce(() -> {
            FirstUsers first = FirstUsers.read(file);
            return new FirstAccess(
                    first.users().stream().map(FirstUsersLoader::user).toList(), first.acls());
        });
    }

    private static FirstAccess.User user(FirstUsers.User user) {
        return new FirstAccess.User(
                user.name(), user.mechanism(), user.iterations(), user.salt(), user.saltedPassword());
    }
}
