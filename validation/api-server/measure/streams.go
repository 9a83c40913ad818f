// Measures how a slow reader affects its watch. Streams ConfigMaps (WatchList) to a rate-limited
// client while they are updated, and prints a row of data/streams.csv. Needs only Go and the
// servers from serve.ts.
package main

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

type object = map[string]any

const path = "/api/v1/namespaces/streams/configmaps"

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// connect returns a client with its own connection and Go's default HTTP/2 windows, like client-go.
func connect() *http.Client {
	key, err := tls.LoadX509KeyPair("pki/admin.crt", "pki/admin.key")
	must(err)
	return &http.Client{Transport: &http.Transport{
		TLSClientConfig:   &tls.Config{Certificates: []tls.Certificate{key}, InsecureSkipVerify: true},
		ForceAttemptHTTP2: true,
	}}
}

func open(client *http.Client, method, path string, body object) io.ReadCloser {
	var text []byte
	if body != nil {
		text, _ = json.Marshal(body)
	}
	request, err := http.NewRequest(method, "https://127.0.0.1:16443"+path, bytes.NewReader(text))
	must(err)
	request.Header.Set("Content-Type", "application/json")
	if path != "/metrics" {
		request.Header.Set("Accept", "application/vnd.kubernetes.protobuf")
	}
	response, err := client.Do(request)
	must(err)
	if response.StatusCode >= 300 {
		log.Fatalf("%s %s: %s", method, path, response.Status)
	}
	return response.Body
}

func call(client *http.Client, method, path string, body object) {
	answer := open(client, method, path, body)
	defer answer.Close()
	io.Copy(io.Discard, answer)
}

// metric returns an API server metric, summed over its ConfigMap series.
func metric(client *http.Client, name string) (sum float64) {
	answer := open(client, "GET", "/metrics", nil)
	defer answer.Close()
	for lines := bufio.NewScanner(answer); lines.Scan(); {
		if line := lines.Text(); strings.HasPrefix(line, name+"{") && strings.Contains(line, `"configmaps"`) {
			value, _ := strconv.ParseFloat(line[strings.LastIndex(line, " ")+1:], 64)
			sum += value
		}
	}
	return sum
}

func made(index, fill, version int) object {
	text := fmt.Sprintf("%0*d", fill, version)
	return object{"metadata": object{"name": fmt.Sprint("o-", index)}, "data": object{"text": text}}
}

func main() {
	count := flag.Int("count", 1000, "ConfigMaps")
	fill := flag.Int("fill", 10000, "bytes of text in each")
	pace := flag.Float64("read", 1, "MB a second that the client reads")
	writes := flag.Float64("writes", 0, "updates a second")
	length := flag.Duration("for", 30*time.Second, "how long the client listens at most")
	flag.Parse()
	admin := connect()
	call(admin, "POST", "/api/v1/namespaces", object{"metadata": object{"name": "streams"}})
	for i := 0; i < *count; i++ {
		call(admin, "POST", path, made(i, *fill, 0))
	}
	time.Sleep(3 * time.Second)

	began := time.Now()
	query := "?watch=true&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan"
	stream := open(connect(), "GET", path+query, nil)
	time.AfterFunc(*length, func() { stream.Close() })
	go func() {
		for i := 1; *writes > 0; i++ {
			time.Sleep(time.Until(began.Add(time.Duration(float64(i) / *writes * 1e9))))
			go call(admin, "PUT", fmt.Sprint(path, "/o-", i%*count), made(i%*count, *fill, i))
		}
	}()
	var terminated atomic.Value
	terminated.Store("")
	go func() {
		for metric(admin, "apiserver_terminated_watchers_total") == 0 {
			time.Sleep(250 * time.Millisecond)
		}
		terminated.Store(fmt.Sprintf("%.1f", time.Since(began).Seconds()))
	}()

	// Frames are length-prefixed. The first bookmark ends the initial events.
	synced, size, events, due := "", 0, 0, began
	for {
		var frameBytes uint32
		if binary.Read(stream, binary.BigEndian, &frameBytes) != nil {
			break
		}
		frame := make([]byte, frameBytes)
		if _, err := io.ReadFull(stream, frame); err != nil {
			break
		}
		if now := time.Now(); now.Sub(due) > 50*time.Millisecond {
			due = now
		}
		due = due.Add(time.Duration(float64(frameBytes) / *pace * 1e3))
		time.Sleep(time.Until(due))
		if !bytes.Contains(frame[:16], []byte("BOOKMARK")) {
			size, events = int(frameBytes), events+1
		} else if synced == "" {
			synced = fmt.Sprintf("%.1f", time.Since(began).Seconds())
		}
	}
	fmt.Printf("%d,%d,%g,%g,%.2f,%s,%s,%d\n", *count, size, *pace, *writes,
		metric(admin, "apiserver_watch_list_duration_seconds_sum"), synced, terminated.Load(), events)
}
