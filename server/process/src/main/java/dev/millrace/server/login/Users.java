package dev.millrace.server.login;

import org.jspecify.annotations.Nullable;

/** The source of users and their rights. Any thread. */
public interface Users {

    /**
     * Verifies a credential, and may block for some seconds.
     *
     * @param before the last result for this credential; null for none
     * @throws Denial when the credential is wrong or can't be verified
     */
    Account verify(Credential credential, @Nullable Account before);
}
