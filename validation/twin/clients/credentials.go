// Issues certificates with kubeadm's algorithms, and with the age that the model assumes.

package main

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"sync"
	"time"
)

const ageDays, lifeDays = 30, 365

type subject struct {
	User   string
	Groups []string
	// File is where writeCredentials puts the certificate.
	File string
}

var authority = sync.OnceValue(func() tls.Certificate {
	return must(tls.LoadX509KeyPair(plan.Certificate, plan.Key))
})

func (s subject) template() *x509.Certificate {
	issued := time.Now().AddDate(0, 0, -ageDays)
	return &x509.Certificate{
		Subject:               pkix.Name{CommonName: s.User, Organization: s.Groups},
		NotBefore:             issued,
		NotAfter:              issued.AddDate(0, 0, lifeDays),
		IPAddresses:           []net.IP{{127, 0, 0, 1}},
		BasicConstraintsValid: true,
	}
}

func sign(own *x509.Certificate, key crypto.Signer, ca tls.Certificate) []byte {
	der := must(x509.CreateCertificate(rand.Reader, own, ca.Leaf, key.Public(), ca.PrivateKey))
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// issue returns a certificate and its key in PEM. As for a kubelet, the key is ECDSA P-256.
func (s subject) issue() (certificate, key []byte) {
	private := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	block := &pem.Block{Type: "EC PRIVATE KEY", Bytes: must(x509.MarshalECPrivateKey(private))}
	return sign(s.template(), private, authority()), pem.EncodeToMemory(block)
}

// writeCredentials writes the CA, and a certificate for each subject. All share one RSA-2048 key.
func writeCredentials(subjects []subject) {
	write := func(file string, content []byte) { must(0, os.WriteFile(file, content, 0o600)) }
	key := must(rsa.GenerateKey(rand.Reader, 2048))
	block := &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}
	write(plan.Key, pem.EncodeToMemory(block))
	ca := subject{User: "ca"}.template()
	ca.IsCA = true
	write(plan.Certificate, sign(ca, key, tls.Certificate{Leaf: ca, PrivateKey: key}))
	for _, one := range subjects {
		write(one.File, sign(one.template(), key, authority()))
	}
}
