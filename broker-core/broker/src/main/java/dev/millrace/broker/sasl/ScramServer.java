package dev.millrace.broker.sasl;

import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.jspecify.annotations.Nullable;

/**
 * Extends Kafka's SCRAM server for librdkafka before 2.6.1, which Linux distributions ship. That client repeats its own
 * nonce before the combined one in its final message. Kafka 3.9 accepts this, and Kafka 4 answers "invalid credentials".
 * The proof still covers the server's fresh nonce, so it can't be replayed.
 */
final class ScramServer extends ScramSaslServer {

    private record Opening(ClientFirstMessage client, ServerFirstMessage server) {}

    private final ScramFormatter formatter;
    private final Supplier<ScramCredential> credential;
    private @Nullable Opening opening;

    /** Set when this class has verified the proof; Kafka's state is incomplete then. */
    private @Nullable String verifiedUser;

    /** @param credential returns the credential that the callbacks have given to the server */
    ScramServer(ScramMechanism mechanism, CallbackHandler callbacks, Supplier<ScramCredential> credential)
            throws NoSuchAlgorithmException {
        super(mechanism, Map.of(), callbacks);
        this.formatter = new ScramFormatter(mechanism);
        this.credential = credential;
    }

    @Override
    public byte[] evaluateResponse(byte[] message) throws SaslException {
        if (opening == null) {
            byte[] reply = super.evaluateResponse(message);
            opening = new Opening(new ClientFirstMessage(message), new ServerFirstMessage(reply));
            return reply;
        }
        ClientFinalMessage last = new ClientFinalMessage(message);
        boolean repeatsNonce =
                last.nonce().equals(opening.client().nonce() + opening.server().nonce());
        return repeatsNonce && !opening.client().extensions().tokenAuthenticated()
                ? verify(opening.client(), opening.server(), last)
                : super.evaluateResponse(message);
    }

    private byte[] verify(ClientFirstMessage client, ServerFirstMessage server, ClientFinalMessage last)
            throws SaslException {
        ScramCredential stored = credential.get();
        try {
            byte[] signature = formatter.clientSignature(stored.storedKey(), client, server, last);
            if (!MessageDigest.isEqual(formatter.storedKey(signature, last.proof()), stored.storedKey())) {
                throw new SaslException("The proof is wrong");
            }
            byte[] ownProof = formatter.serverSignature(stored.serverKey(), client, server, last);
            verifiedUser = ScramFormatter.username(client.saslName());
            return new ServerFinalMessage(null, ownProof).toBytes();
        } catch (InvalidKeyException e) {
            throw new SaslException("The stored credential is no key", e);
        }
    }

    @Override
    public boolean isComplete() {
        return verifiedUser != null || super.isComplete();
    }

    @Override
    public String getAuthorizationID() {
        return verifiedUser != null ? verifiedUser : super.getAuthorizationID();
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        return verifiedUser != null ? null : super.getNegotiatedProperty(name);
    }
}
