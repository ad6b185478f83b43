#ifndef INTERLOCK_COPENSSL_H
#define INTERLOCK_COPENSSL_H

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

/// By default, OpenSSL frees its state in an exit handler, which crashes a process whose other threads still use it or are just
/// ending. Only the first call into OpenSSL can turn that off, and libcurl calls it too, so this runs before `main`.
__attribute__((constructor)) static void il_keep_state_at_exit(void) {
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, NULL);
}

// Functions in place of what OpenSSL has as macros, which Swift does not see.

static inline int il_set_minimum_tls_1_2(SSL_CTX *context) {
    return SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
}

static inline long il_set_mode(SSL_CTX *context) {
    return SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
}

static inline long il_forget_sessions(SSL_CTX *context) {
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_num_tickets(context, 0);
    return SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
}

/// The context takes the certificate over only where this returns 1.
static inline int il_add_chain_certificate(SSL_CTX *context, X509 *certificate) {
    return (int)SSL_CTX_add0_chain_cert(context, certificate);
}

static inline int il_set_server_name(SSL *connection, const char *name) {
    return (int)SSL_set_tlsext_host_name(connection, name);
}

static int il_select_http_1_1(
    SSL *connection, const unsigned char **chosen, unsigned char *length, const unsigned char *offered,
    unsigned int count, void *context) {
    static const unsigned char wanted[] = "\x08http/1.1";
    (void)connection;
    (void)context;
    return SSL_select_next_proto((unsigned char **)chosen, length, wanted, 9, offered, count) == OPENSSL_NPN_NEGOTIATED
               ? SSL_TLSEXT_ERR_OK
               : SSL_TLSEXT_ERR_NOACK;
}

/// Says HTTP/1.1 to whoever asks by ALPN which protocol is spoken here.
static inline void il_accept_http_1_1(SSL_CTX *context) {
    SSL_CTX_set_alpn_select_cb(context, il_select_http_1_1, NULL);
}

#endif
