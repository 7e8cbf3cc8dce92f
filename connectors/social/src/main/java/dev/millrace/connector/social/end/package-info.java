/** Declares the type {@code social} to pipelines. */
package dev.millrace.connector.social.end;
