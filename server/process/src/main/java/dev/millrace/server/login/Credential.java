package dev.millrace.server.login;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A client's proof of its identity. No {@code toString} shows a secret. */
public sealed interface Credential {

    /** Returns {@code password}, {@code token} or {@code certificate}. */
    String kind();

    record Password(String user, String password) implements Credential {

        private static final int USER_LENGTH_MAX = 512;
        private static final int PASSWORD_LENGTH_MAX = 4096;

        /** SASL PLAIN separates its fields by NUL, and no mechanism takes an empty one. */
        boolean isWellFormed() {
            return !user.isEmpty()
                    && user.length() <= USER_LENGTH_MAX
                    && user.chars().noneMatch(Character::isISOControl)
                    && !password.isEmpty()
                    && password.length() <= PASSWORD_LENGTH_MAX
                    && password.indexOf('\0') < 0;
        }

        @Override
        public String kind() {
            return "password";
        }

        @Override
        public String toString() {
            return "password of " + user;
        }
    }

    /** A JSON Web Token. */
    record Token(String text) implements Credential {

        @Override
        public String kind() {
            return "token";
        }

        @Override
        public String toString() {
            return kind();
        }
    }

    /** A client certificate that the TLS handshake has verified. */
    record Certificate(KafkaPrincipal principal) implements Credential {

        @Override
        public String kind() {
            return "certificate";
        }
    }
}
