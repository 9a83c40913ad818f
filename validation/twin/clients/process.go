// Gives each imitated process a transport of its own.

package main

import (
	"net"
	"net/http"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"
)

// newDialer returns a dialer with client-go's default timers.
func newDialer() *net.Dialer {
	return &net.Dialer{Timeout: 30 * time.Second, KeepAlive: 30 * time.Second}
}

var direct = newDialer().DialContext

// A process has its own connection, which its clients share.
type process struct {
	config    *rest.Config
	transport http.RoundTripper
}

// newProcess authenticates with the token. Without one, it gets a certificate for the subject.
func newProcess(token string, user subject, dial connrotation.DialFunc) process {
	config := &rest.Config{Host: plan.Server, BearerToken: token, QPS: -1, Dial: dial}
	config.CAFile = plan.Certificate
	config.ServerName = "127.0.0.1"
	if token == "" {
		config.CertData, config.KeyData = user.issue()
	}
	return process{config, must(rest.TransportFor(config))}
}

func adminProcess(dial connrotation.DialFunc) process {
	return newProcess(plan.Token, subject{User: "kubernetes-admin"}, dial)
}

func (p process) httpClient(timeout time.Duration) *http.Client {
	return &http.Client{Transport: p.transport, Timeout: timeout}
}

func (p process) client(timeout time.Duration) *kubernetes.Clientset {
	return must(kubernetes.NewForConfigAndClient(p.config, p.httpClient(timeout)))
}
