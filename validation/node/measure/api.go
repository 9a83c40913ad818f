// Helpers for pods.go and proxy.go: a client for serve.ts's API server, and a /metrics parser.
package main

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
)

const server = "https://127.0.0.1:16443"

var client = newClient()

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func newClient() *http.Client {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(must(os.ReadFile("pki/ca.crt")))
	admin := must(tls.LoadX509KeyPair("pki/admin.crt", "pki/admin.key"))
	config := &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{admin}}
	return &http.Client{Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}}
}

func call(method, url, body string) string {
	request := must(http.NewRequest(method, url, strings.NewReader(body)))
	request.Header.Set("Content-Type", "application/json")
	response := must(client.Do(request))
	defer response.Body.Close()
	text := string(must(io.ReadAll(response.Body)))
	if response.StatusCode >= 300 {
		log.Fatal(method, " ", url, ": ", text)
	}
	return text
}

// each calls do for every index in [from, to), with sixteen workers.
func each(from, to int, do func(int)) {
	var workers sync.WaitGroup
	for first := from; first < from+16; first++ {
		workers.Go(func() {
			for i := first; i < to; i += 16 {
				do(i)
			}
		})
	}
	workers.Wait()
}

func metrics(url string) map[string]float64 {
	values := map[string]float64{}
	for line := range strings.Lines(call("GET", url, "")) {
		if name, value, ok := strings.Cut(strings.TrimSpace(line), " "); ok {
			values[name], _ = strconv.ParseFloat(value, 64)
		}
	}
	return values
}

func median(values []float64) float64 {
	slices.Sort(values)
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
}
