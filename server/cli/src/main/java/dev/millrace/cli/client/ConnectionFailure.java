package dev.millrace.cli.client;

import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.net.ProtocolException;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLException;

/** Words the failure of a request that got no answer. The JDK tells most causes by their text alone. */
final class ConnectionFailure {

    private ConnectionFailure() {}

    static RestException of(WorkerAddress address, IOException failure) {
        Text text = Text.of(line(address, failure), HelpPage.CONNECTING.link());
        return new RestException(RestException.NO_ANSWER, text, failure);
    }

    private static String line(WorkerAddress address, IOException failure) {
        String reason = Objects.requireNonNullElse(failure.getMessage(), "can't connect");
        if (Causes.include(failure, CertificateException.class)) {
            String detail =
                    Causes.of(failure).reduce(failure, (outer, inner) -> inner).getMessage();
            return "the certificate of " + address + " is not trusted (" + detail
                    + "): check the host name, and ssl.truststore.* in the file of --command-config";
        }
        if (reason.contains("SSL message")) {
            return address + " does not speak TLS: write http://";
        }
        if (Causes.include(failure, SSLException.class)) {
            return "the TLS handshake with " + address + " has failed (" + reason
                    + "): check ssl.keystore.* in the file of --command-config";
        }
        if (failure instanceof ProtocolException || reason.contains("HTTP/1.1")) {
            return "no answer from " + address + " in the form of HTTP"
                    + (address.usesTls()
                            ? ": if it requires a client certificate, set ssl.keystore.* in the file of --command-config"
                            : ": if it expects TLS, write https://");
        }
        return "no answer from " + address + " (" + reason
                + "): start the worker, or name another with --url or MILLRACE_URL";
    }
}
