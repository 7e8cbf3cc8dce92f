package dev.millrace.broker.sasl;

import java.io.IOException;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.jspecify.annotations.Nullable;

/** Answers the callbacks of a mechanism's server. May block. Any thread. */
interface CredentialCheck extends AutoCloseable {

    /** Returns why the credentials are refused, for the operator and without secrets; null if it knows no reason. */
    @Nullable
    String handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException;

    @Override
    default void close() {}
}
